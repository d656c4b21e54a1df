from faultline import Database, LoadBalancer, Simulation, Worker

a = Database()
b = Database()
workers = [Worker(a, b) for _ in range(4)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
