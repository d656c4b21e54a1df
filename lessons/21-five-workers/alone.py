from faultline import Database, Simulation, Worker

db = Database()
w1 = Worker(db)
w2 = Worker(db)
sim = Simulation(w1)
sim.run()
