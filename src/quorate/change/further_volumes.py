"""Restarting the members of a set that was created again with a further claim template."""

from quorate.change.decision import Decision, Do, Stop, Wait
from quorate.change.replacement import lacks_volumes
from quorate.change.view import SetView
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.owners import is_controlled_by
from quorate.kube.pod import is_terminating
from quorate.kube.stateful_sets import ordinals, pod_name
from quorate.model.fix import Delete, ObjectRef
from quorate.model.kubectl import command_for


def give_volumes(view: SetView, obj: Obj) -> Decision | None:
    """Return the next step for pods without a volume of each claim template; None if all have them.

    Until the lowest of them is made again, the controller tries in vain to change it, and does nothing for the others. So they are
    restarted by us, the lowest ordinal first.
    """
    members = ordinals(obj)
    lacking = [i for i in members if i in view.pods and lacks_volumes(view.pods[i], obj)]
    if not lacking:
        return None
    lowest, name = view.pods[lacking[0]], pod_name(view.name, lacking[0])
    if not is_controlled_by(lowest, obj) and not is_terminating(lowest):
        return Wait(f"until {view.ref.label} has adopted its pods")
    unready = view.unready(i for i in members if i != lacking[0])
    if lost := [pod_name(view.name, i) for i in members if i > lacking[0] and i not in view.pods]:
        return Stop(
            f"{', '.join(lost)} cannot come back before {name} was restarted. If the group can do without both for a while: "
            f"{command_for(Delete(ObjectRef.of(lowest)))}; otherwise go back, which brings back {', '.join(lost)} at once"
        )
    if unready or is_terminating(lowest):
        return Wait(f"until {', '.join(unready or [name])} is ready", 10 * MINUTE, "one member at a time is restarted")
    seconds = int(obj["spec"].get("minReadySeconds") or 0)
    for ordinal in members:
        if ordinal != lacking[0] and (left := view.time_until_ready_for(ordinal, seconds)):
            until = f"until {pod_name(view.name, ordinal)} has been ready for minReadySeconds"
            return Wait(until, 10 * MINUTE + seconds * SECOND, at_least=left)
    if reason := next(view.dying_claims(lacking[:1]), ""):
        return Stop(reason)
    return Do.delete(f"restart {name} with its new volume", lowest)
