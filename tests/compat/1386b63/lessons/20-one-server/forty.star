import simulator

db = Database()
w = Worker(db)
sim = Simulation(w)
sim.run(40)  # so many people a second
