"""The hot key has its own worker, but most names have five letters."""

from faultline import Database, LoadBalancer, Simulation, Worker

workers = [Worker(Database()) for _ in range(5)]
balancer = LoadBalancer(workers)


def rule(user):
    if user == "siddiqui":
        return 5
    return len(user) % 4 + 1


balancer.set_hash(rule)
sim = Simulation(balancer)
sim.run()
