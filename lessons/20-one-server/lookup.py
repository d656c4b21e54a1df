import simulator

db = Database()
w = Worker(db)
sim = Simulation(w)
sim.run(20)
sim.lookup("peter", db)
