# Two workers stay two workers, whatever they save in.
import simulator

workers = [Worker(Database()), Worker(Database())]
balancer = LoadBalancer(workers)
sim = Simulation(balancer)
sim.run()
