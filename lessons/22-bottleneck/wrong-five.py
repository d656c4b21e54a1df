# Fast enough, but there is one worker that it could do without.
import simulator

db = Database()
workers = [Worker(db) for i in range(5)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
