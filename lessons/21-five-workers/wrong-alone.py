"""There are five workers, but every request goes to the first."""

from faultline import Database, Simulation, Worker

db = Database()
workers = [Worker(db) for _ in range(5)]
sim = Simulation(workers[0])
sim.run()
