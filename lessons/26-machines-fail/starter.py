from faultline import Database, LoadBalancer, Simulation, Worker

a = Database()
workers = [Worker(a) for _ in range(4)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
