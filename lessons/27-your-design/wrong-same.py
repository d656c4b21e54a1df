"""Every profile is complete, but the second shard is unused."""

from faultline import Database, LoadBalancer, Simulation, Worker

a = Database()
b = Database()
c = Database()
d = Database()
left = [Worker(a, b) for _ in range(4)]
right = [Worker(c, d) for _ in range(4)]
balancer = LoadBalancer(left + right)


def rule(user):
    return len(user) % 4 + 1


balancer.set_hash(rule)
sim = Simulation(balancer)
sim.run()
