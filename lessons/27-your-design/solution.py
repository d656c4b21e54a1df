import random

from faultline import Database, LoadBalancer, Simulation, Worker

a = Database()
b = Database()
c = Database()
d = Database()
left = [Worker(a, b) for _ in range(8)]
right = [Worker(c, d) for _ in range(8)]
balancer = LoadBalancer(left + right)


def rule(user):
    if user == "siddiqui":
        return random.randint(1, 4)
    return (ord(user[0]) + ord(user[1])) % 12 + 5


balancer.set_hash(rule)
sim = Simulation(balancer)
sim.run()
