"""A second database does not make two workers any faster."""

from faultline import Database, LoadBalancer, Simulation, Worker

workers = [Worker(Database()), Worker(Database())]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
