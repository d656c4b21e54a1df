import simulator

workers = [Worker(Database()) for i in range(5)]
balancer = LoadBalancer(workers)

def rule(user):
    return len(user) % 5 + 1

balancer.set_hash(rule)
sim = Simulation(balancer)
sim.run()
