from cases import STORE_REQUESTS, Scenario
from grammar import Rules
from rules import common, store

scenario = Scenario(requests=STORE_REQUESTS, settings=("mode=always","mode={always|primary}"))
rules = Rules(common.rules, store.rules)
