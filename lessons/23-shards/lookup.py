from faultline import Database, LoadBalancer, Simulation, Worker

a = Database()
b = Database()
workers = [Worker(a) for _ in range(3)] + [Worker(b) for _ in range(3)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run(60)
sim.lookup("peter", a)
