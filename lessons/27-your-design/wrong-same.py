# Every profile is whole, but the second pair has nothing to do.
import simulator

a = Database()
b = Database()
c = Database()
d = Database()
left = [Worker(a, b) for i in range(4)]
right = [Worker(c, d) for i in range(4)]
balancer = LoadBalancer(left + right)

def rule(user):
    return len(user) % 4 + 1

balancer.set_hash(rule)
sim = Simulation(balancer)
sim.run()
