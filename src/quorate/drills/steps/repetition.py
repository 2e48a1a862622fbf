"""The step that plays others in a random order."""

from quorate.drills.drill_runner import DrillRunner
from quorate.drills.steps.arguments import StepLists, Time
from quorate.drills.steps.errors import NotApplicableError
from quorate.kube.clock import MINUTE
from quorate.kube.times import parse_duration


def random(run: DrillRunner, of: StepLists, for_: Time = "24h", pause: Time = "1h") -> None:
    """Play one of these lists of steps at a time for this long, chosen by the seed. Pauses last half to one and a half as long."""
    end, average = run.world.now + parse_duration(for_), parse_duration(pause)
    while run.world.now < end:
        try:
            run.play(run.rng.choice(of))
        except NotApplicableError:
            run.world.run_for(MINUTE)
            continue
        run.world.run_for(run.rng.randint(average // 2, average * 3 // 2))
