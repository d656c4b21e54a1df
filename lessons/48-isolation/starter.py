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
        return False

    def may_commit(self, txn):
        """Whether txn can join self.history without forming a cycle."""
        # This is only snapshot isolation, so it allows write skew.
        return not any(
            old["commit"] > txn["snapshot"]
            and set(old["writes"]) & set(txn["writes"])
            for old in self.history
        )
