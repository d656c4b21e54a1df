from faultline import Database, LoadBalancer, Simulation, Worker

workers = [Worker(Database()) for _ in range(5)]
balancer = LoadBalancer(workers)


def rule(user):
    if user == "peter":
        return 2
    return ord(user[0]) % 5 + 1


balancer.set_hash(rule)
sim = Simulation(balancer)
sim.run()
