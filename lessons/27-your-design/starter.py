import simulator

a = Database()
workers = [Worker(a) for i in range(5)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
