from cases import STORE_REQUESTS, Scenario
from grammar import Rules
from rules import common

scenario = Scenario(requests=STORE_REQUESTS)
rules = Rules(common.rules)
