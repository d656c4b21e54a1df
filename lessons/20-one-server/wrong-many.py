"""Slightly too many: the queue grows slowly until it overflows."""

from faultline import Database, Simulation, Worker

db = Database()
w = Worker(db)
sim = Simulation(w)
sim.run(24)
