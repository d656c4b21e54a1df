import simulator

db = Database()
w = Worker(db)
sim = Simulation(w)
sim.run(40)  # requests per second
