import simulator

db = Database()
workers = [Worker(db) for i in range(10)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
