"""Only two of the five workers get requests."""

from faultline import Database, LoadBalancer, Simulation, Worker

workers = [Worker(Database()) for _ in range(5)]
balancer = LoadBalancer(workers)


def rule(user):
    return len(user) % 2 + 1


balancer.set_hash(rule)
sim = Simulation(balancer)
sim.run()
