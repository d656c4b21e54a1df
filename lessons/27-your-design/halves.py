import simulator

a = Database()
b = Database()
c = Database()
d = Database()
left = [Worker(a, b) for i in range(4)]
right = [Worker(c, d) for i in range(4)]
balancer = LoadBalancer(left + right)
sim = Simulation(balancer)
sim.run()
