# One more is not enough.
import simulator

db = Database()
workers = [Worker(db), Worker(db), Worker(db)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
