import simulator

db = Database()
workers = [Worker(db) for i in range(5)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
