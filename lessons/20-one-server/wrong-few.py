"""No overflow, but the worker could handle more."""

from faultline import Database, Simulation, Worker

db = Database()
w = Worker(db)
sim = Simulation(w)
sim.run(15)
