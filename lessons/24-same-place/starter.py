from faultline import Database, LoadBalancer, Simulation, Worker

databases = [Database() for _ in range(5)]
workers = [Worker(db) for db in databases]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run(60)
sim.lookup("peter", databases[0])
