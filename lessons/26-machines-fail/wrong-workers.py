"""There are more queues, but they all wait for the same database."""

from faultline import Database, LoadBalancer, Simulation, Worker

a = Database()
workers = [Worker(a) for _ in range(10)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
