"""The rules for the sentences that observer/incidents writes in every protocol."""

from grammar import Rules
from rules import common_actions, common_diagrams, common_effects, common_requests, common_status

rules = Rules(common_actions.rules, common_diagrams.rules, common_effects.rules, common_requests.rules, common_status.rules)
