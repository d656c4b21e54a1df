# More places to wait in, but all wait for the same database.
import simulator

a = Database()
workers = [Worker(a) for i in range(10)]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
