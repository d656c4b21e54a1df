# Five are bought, but users come to the first alone.
import simulator

db = Database()
workers = [Worker(db) for i in range(5)]
sim = Simulation(workers[0])
sim.run()
