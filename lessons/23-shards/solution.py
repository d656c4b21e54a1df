import simulator

a = Database()
b = Database()
workers = [Worker(a, b) for i in range(3)] + [Worker(a, b) for i in range(3)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
