"""Every profile is complete, but the second database is unused."""

from faultline import Database, LoadBalancer, Simulation, Worker

a = Database()
b = Database()
workers = [Worker(a) for _ in range(6)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
