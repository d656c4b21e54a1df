# The most workers allowed, in reverse order; all traffic goes to the last in the list, W1.
db = Database()
balancer = LoadBalancer([Worker(db) for i in range(100)][::-1])

def last(user):
    return 100

balancer.set_hash(last)
Simulation(balancer).run(10)
