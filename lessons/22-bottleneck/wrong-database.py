# Fast, but a second database is what costs most.
import simulator

workers = [Worker(Database()) for i in range(2)] + [Worker(Database())]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
