import simulator

a = Database()
workers = [Worker(a) for i in range(6)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
