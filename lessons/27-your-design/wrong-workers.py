# Whole and cheap, but one database sets the pace.
import simulator

a = Database()
workers = [Worker(a) for i in range(12)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
