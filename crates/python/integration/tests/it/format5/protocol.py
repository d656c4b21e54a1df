"""Two nodes whose mechanism and results have no words or numbers in common."""

from faultline import *

system("Battery", duration=5)
CELLS = param("cells", "Cells", 16, between=(10, 40))


@runs_on("A B")
class Battery(Node):
    def show(self) -> Look:
        return Look("Charging", caption="37 cycles")


@metric
def cell_count(cluster: Cluster) -> int:
    """How many cells there are."""
    return CELLS


@results
def summary(cluster: Cluster) -> list[object]:
    return [Figure(f"{10 / CELLS:.1%}", "Charge remaining")]
