import simulator

a = Database()
b = Database()
workers = [Worker(a) for i in range(3)] + [Worker(b) for i in range(3)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run(60)
sim.lookup("peter", a)
