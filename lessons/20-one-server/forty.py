from faultline import Database, Simulation, Worker

db = Database()
w = Worker(db)
sim = Simulation(w)
sim.run(40)  # requests per second
