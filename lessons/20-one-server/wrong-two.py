"""A second worker does not help if it gets no requests."""

from faultline import Database, Simulation, Worker

db = Database()
other = Worker(db)
w = Worker(db)
sim = Simulation(w)
sim.run(30)
