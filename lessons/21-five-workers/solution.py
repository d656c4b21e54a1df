from faultline import Database, LoadBalancer, Simulation, Worker

db = Database()
workers = [Worker(db), Worker(db), Worker(db), Worker(db), Worker(db)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
