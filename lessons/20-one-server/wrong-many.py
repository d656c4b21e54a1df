# One too many: the line grows slowly, and is full in the end.
import simulator

db = Database()
w = Worker(db)
sim = Simulation(w)
sim.run(24)
