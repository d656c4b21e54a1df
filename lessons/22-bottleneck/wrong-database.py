"""Fast, but extra databases cost far more than workers."""

from faultline import Database, LoadBalancer, Simulation, Worker

workers = [Worker(Database()) for _ in range(3)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
