# Two databases, but no copies: if one fails, half of the workers wait.
import simulator

a = Database()
b = Database()
workers = [Worker(a), Worker(a), Worker(b), Worker(b)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
