from faultline import Database, LoadBalancer, Simulation, Worker

db = Database()
workers = [Worker(db) for _ in range(10)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
