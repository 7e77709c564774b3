"""Python imports this module at startup, because Orrery's simulator puts this folder on PYTHONPATH."""

import os

if os.environ.pop("ORRERY_STEP", None):
    import orrery_launcher

    orrery_launcher.launch()
