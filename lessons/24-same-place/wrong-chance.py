# Fast, but by chance again: no profile is whole.
import simulator

workers = [Worker(Database()) for i in range(5)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
