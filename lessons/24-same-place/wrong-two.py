# Only two of the five have work.
import simulator

workers = [Worker(Database()) for i in range(5)]
balancer = LoadBalancer(workers)

def rule(user):
    return len(user) % 2 + 1

balancer.set_hash(rule)
sim = Simulation(balancer)
sim.run()
