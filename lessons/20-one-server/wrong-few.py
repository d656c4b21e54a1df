# Safe, but it could take more.
import simulator

db = Database()
w = Worker(db)
sim = Simulation(w)
sim.run(15)
