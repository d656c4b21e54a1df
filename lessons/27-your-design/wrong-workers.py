"""Complete and cheap, but the only database is the bottleneck."""

from faultline import Database, LoadBalancer, Simulation, Worker

a = Database()
workers = [Worker(a) for _ in range(12)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
