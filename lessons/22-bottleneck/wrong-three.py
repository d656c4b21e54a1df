# Cheap, but too slow.
import simulator

db = Database()
workers = [Worker(db) for i in range(3)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
