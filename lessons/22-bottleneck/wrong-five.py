"""Fast enough, but with one worker more than it needs."""

from faultline import Database, LoadBalancer, Simulation, Worker

db = Database()
workers = [Worker(db) for _ in range(5)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
