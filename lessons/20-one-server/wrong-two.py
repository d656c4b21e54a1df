# A second worker that nobody is sent to is of no use.
import simulator

db = Database()
other = Worker(db)
w = Worker(db)
sim = Simulation(w)
sim.run(30)
