from faultline import Database, Simulation, Worker

db = Database()
w = Worker(db)
sim = Simulation(w)
sim.run(22)
