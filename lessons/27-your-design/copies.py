import simulator

a = Database()
b = Database()
workers = [Worker(a, b) for i in range(12)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
