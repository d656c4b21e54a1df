from faultline import Database, LoadBalancer, Simulation, Worker

a = Database()
b = Database()
workers = [Worker(a), Worker(a), Worker(b), Worker(b)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
