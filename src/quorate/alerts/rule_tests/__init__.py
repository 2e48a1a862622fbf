"""`quorate alerts test`: evaluate alerting rules with promtool on the metrics of simulated failures and normal operations.

rules -> the metrics that they read -> drills in simulated clusters -> promtool -> a verdict for each rule, and unit tests
"""
