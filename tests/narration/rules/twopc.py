from cases import Scenario
from grammar import Rules
from rules import common

scenario = Scenario(requests=())
rules = Rules(common.rules)
