"""Fast, but random routing scatters every profile."""

from faultline import Database, LoadBalancer, Simulation, Worker

workers = [Worker(Database()) for _ in range(5)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
