import protocol


class Database(protocol.Database):
    # `txn`, and each committed transaction in self.history, is a dictionary:
    #   "name"      a unique name, such as "A1"
    #   "reads"     a dictionary with a key for each row that it read
    #   "writes"    likewise for the rows that it wrote (each is in "reads" too)
    #   "commit"    its commit number
    #   "snapshot"  it saw the commits up to and including this number

    def must_precede(self, a, b):
        """Whether a has to come before b in an equivalent serial order."""
        if set(a["writes"]) & set(b["reads"]) and a["commit"] <= b["snapshot"]:
            return True
        overwrote = set(a["reads"]) & set(b["writes"])
        return bool(overwrote) and b["commit"] > a["snapshot"]

    def may_commit(self, txn):
        """Whether txn can join self.history without forming a cycle."""
        reached = [txn]
        for a in reached:  # The list grows as the search goes on.
            for b in self.history:
                if b not in reached and self.must_precede(a, b):
                    if self.must_precede(b, txn):
                        return False
                    reached.append(b)
        return True
